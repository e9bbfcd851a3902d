/**
 * Where an axis that starts at zero ends: at a round number that has a round half, and is not below the largest value.
 *
 * @param unit the step between the units in which values are shown
 */
export function axisTop(largest: number, unit = 1000): number {
  if (!(largest > 1)) return 1;
  const scale = unit ** Math.floor(Math.log(largest) / Math.log(unit));
  const tops = [1, 10, 100].flatMap((power) => [1, 2, 3, 4, 6, 8].map((digit) => digit * power));
  return (tops.find((top) => top * scale >= largest) ?? unit) * scale;
}
