import type { SeededRandom } from '@quorate/ports/simulated';

/** How the network treats messages. */
export interface Weather {
  /** How many messages in a thousand are lost. */
  readonly lossPerMille: number;
  /** How many messages in a thousand arrive twice. */
  readonly duplicatePerMille: number;
  /** The shortest delay of a message. */
  readonly delayMsMin: number;
  /** The longest delay of a message. Faster messages overtake slower ones. */
  readonly delayMsMax: number;
  /** How many messages in a thousand are delayed by up to `lateMsMax`. */
  readonly latePerMille: number;
  readonly lateMsMax: number;
}

export const fairWeather: Weather = {
  lossPerMille: 0,
  duplicatePerMille: 0,
  delayMsMin: 0.2,
  delayMsMax: 2,
  latePerMille: 0,
  lateMsMax: 0,
};

/** When the copies of a message arrive, in milliseconds from now. Empty if it is lost. */
export function arrivals(weather: Weather, random: SeededRandom, mayRepeat: boolean): readonly number[] {
  if (random.below(1000) < weather.lossPerMille) return [];
  const first = delay(weather, random);
  return mayRepeat && random.below(1000) < weather.duplicatePerMille ? [first, delay(weather, random)] : [first];
}

function delay(weather: Weather, random: SeededRandom): number {
  const isLate = random.below(1000) < weather.latePerMille;
  const max = isLate ? weather.lateMsMax : weather.delayMsMax;
  return between(random, weather.delayMsMin, Math.max(max, weather.delayMsMin));
}

/** A random number from `min` to `max`, in steps of a thousandth. */
export function between(random: SeededRandom, min: number, max: number): number {
  return min + random.below(Math.round((max - min) * 1000) + 1) / 1000;
}
