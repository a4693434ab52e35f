/** Returns the middle value. Of an even number of values, it returns the upper middle one. */
export const median = values => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];
