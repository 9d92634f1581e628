/** Where the author was in the lesson editor when the page unloaded. Null if the editor was closed. */
import { createStoredStore } from '../../../lib/storedStore';

interface EditorPlace {
  /** The key of the expanded scene. */
  readonly scene: string | null;
  /** True if the run in the URL is that scene's. */
  readonly isOnStage: boolean;
  readonly isExporting: boolean;
}

export const editorPlaceStore = createStoredStore<EditorPlace | null>({
  key: 'lessonEditor',
  lifetime: 'tab',
  initial: null,
  // The first load reads this, and has no room for a schema library.
  parse: (stored) => {
    const { scene, isOnStage, isExporting } = stored as EditorPlace;
    return scene === null || typeof scene === 'string' ? { scene, isOnStage, isExporting } : null;
  },
});
