/** Whether this is the server's placeholder for an option that quotes a hidden idea. @param {string} text */
export const isHiddenOption = (text) => /^\[… \d+\]$/u.test(text);
