// Amounts of a budget vote. Pure.

/** An amount as written, with the vote's currency if it has one. @param {string} amount @param {{money?: string} | undefined} params */
export const withCurrency = (amount, params) => (params?.money ? `${amount}\u00a0${params.money}` : amount);
