/** From 10⁻⁴ up to a million, Go writes numbers without an exponent. */
const plainMin = 1e-4;
const plainLimit = 1e6;

/** Formats a number like Go's `strconv` with format `g` and the shortest precision, which Prometheus clients use. */
export function formatGoFloat(value: number): string {
  if (Number.isNaN(value)) return 'NaN';
  if (!Number.isFinite(value)) return value > 0 ? '+Inf' : '-Inf';
  if (value === 0) return '0';
  if (Math.abs(value) >= plainMin && Math.abs(value) < plainLimit) return String(value);
  const [mantissa = '', exponentText = ''] = value.toExponential().split('e');
  return `${mantissa}e${signed(Number(exponentText))}`;
}

function signed(exponent: number): string {
  return `${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`;
}
