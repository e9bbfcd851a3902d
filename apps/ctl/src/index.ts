export { programWorks } from './program-works.ts';
