/** Whether address and six digits let people in, or only the picture with its long code. @param {{url: string} | null | undefined} join */
export const canBeTyped = (join) => !join?.url.includes('?long=');
