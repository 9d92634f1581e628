/** Sums points without the rounding errors of values such as 0.1. */
export const sumPoints = (values: readonly number[]): number =>
  Math.round(values.reduce((total, value) => total + value, 0) * 1e6) / 1e6;
