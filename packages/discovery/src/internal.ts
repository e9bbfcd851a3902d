export { addressesOf, namesOf } from './names/addresses-of.ts';
export { lookUpHost, replaceNodeLookups } from './names/look-up-host.ts';
export { isUnanswered } from './names/lookup-error.ts';
export { awaitAddresses, respellUrls } from './names/respell-urls.ts';
