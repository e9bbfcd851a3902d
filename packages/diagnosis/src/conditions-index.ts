// Apart from the checks, because every member loads this for its log.

export { adviceOf } from './conditions/advice.ts';
export { corruptionAdvice } from './conditions/corruption-advice.ts';
export { spaceAdvice } from './conditions/space-advice.ts';
