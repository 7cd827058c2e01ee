/** Usual lengths in seconds. */
export const PRESETS = [30, 60, 120, 180, 300];
