// A project's exact cost, as a ballot holds it. Pure.

/** Whether an answer is an amount, such as "35000", and not the letter of a range. @param {string} answer */
export const isAmount = (answer) => /^(0|[1-9]\d{0,11})$/u.test(answer);
