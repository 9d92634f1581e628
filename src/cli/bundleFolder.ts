/** Where the built CLI finds its own files. */
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Holds `main.js` and all chunks. It is a direct subdirectory of the project root. */
export const BUNDLE_FOLDER: string = dirname(fileURLToPath(import.meta.url));
