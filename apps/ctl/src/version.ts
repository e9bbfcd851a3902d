/** As in package.json, which is not available to a bundle. `npm run release:version` writes both. */
export const version = '0.5.0';
