export { lastWriterOf } from './stored/last-writer.ts';
export { isKubernetesObject, metadataOf, type ObjectMetadata, type Owner } from './stored/object-metadata.ts';
export { encryptionOf } from './stored/stored-form.ts';
