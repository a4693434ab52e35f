// Compares the measurements of the browser benchmarks with their budgets. docs/budgets.md explains
// how the budgets are chosen, and dev/bench is the counterpart of this module for Rust.

/** Returns the middle value. Of an even number of values, it returns the upper middle one. */
export const median = values => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];

/**
 * Prints a measurement, and compares it with two upper bounds. Missing the `target` is only
 * reported. Exceeding the `limit` sets the exit code to 1, and so does a value that is not a number.
 */
export function record(name, value, { target, limit, unit }) {
  const isWithinLimit = value <= limit;
  const targetStatus = value <= target ? 'met' : 'missed';
  const limitStatus = isWithinLimit ? '' : ' EXCEEDED';
  console.log(
    `${name}: ${Number(value.toPrecision(3))} ${unit} ` +
      `(target ${target} ${unit} ${targetStatus}, limit ${limit} ${unit}${limitStatus})`,
  );
  if (!isWithinLimit) process.exitCode = 1;
}
