import { defineConfig } from 'vite';

/**
 * Relative addresses let a proxy serve the console below a path of its own. Nothing is inlined, because the content
 * security policy allows files of the server only.
 */
export default defineConfig({
  root: 'src/page',
  base: './',
  publicDir: false,
  build: {
    outDir: '../../dist/page',
    emptyOutDir: true,
    assetsInlineLimit: 0,
    target: 'es2022',
    modulePreload: { polyfill: false },
    // What is bundled goes out with its licences.
    license: { fileName: 'licenses.md' },
  },
});
