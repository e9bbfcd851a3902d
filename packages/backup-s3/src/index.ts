export { openS3Target } from './s3-target.ts';
export { parseS3Url, type S3Location } from './s3-url.ts';
