/** `npm run build:file`: the page as one file, `dist-file/conclave.html`, that works without a server. */
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import { BROWSER_TARGETS } from './scripts/lib/browserTargets.mjs';
import { oneFile } from './scripts/lib/oneFile.mjs';
import { treeshake } from './scripts/lib/treeshake.mjs';

export default defineConfig({
  base: './',
  define: { 'import.meta.env.CONCLAVE_ONE_FILE': 'true' },
  plugins: [react(), oneFile('conclave.html', { treeshake, output: { codeSplitting: false } })],
  build: {
    target: BROWSER_TARGETS,
    outDir: 'dist-file',
    reportCompressedSize: false,
    chunkSizeWarningLimit: 10_000,
  },
});
