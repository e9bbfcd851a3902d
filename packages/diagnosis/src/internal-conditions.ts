// Apart from the checks, because every member loads this for its log.
export { type AdviceKey, adviceOf } from './conditions/conditions.ts';
