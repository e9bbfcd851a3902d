export { fromBase64 } from './base64.ts';
export { claimsToBeJson, jsonProblem } from './json-problem.ts';
export { joinedRanges, type KeyRange, overlapOf } from './key-ranges.ts';
