export { type Expiry, expiriesIn, expiryOf } from './expiry.ts';
