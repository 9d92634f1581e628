/** Keeps work that the LMS did not save in this browser, because Moodle leaves the page once a session has expired. */
import { createStore, del, get, set } from 'idb-keyval';
import type { SavedWork } from './lmsRecord';

const database = createStore('conclave.scorm', 'entries');

export interface RescuedWork {
  readonly read: () => Promise<SavedWork | undefined>;
  /** Null removes the copy. */
  readonly write: (saved: SavedWork | null) => void;
}

/** Without storage, the student still has the warning and the download, which do not promise this copy. */
const attempt = <T>(access: () => Promise<T>): Promise<T | undefined> =>
  Promise.resolve()
    .then(access)
    .catch(() => undefined);

export function accessRescuedWork(studentId: string, kind: string): RescuedWork {
  const key = [window.location.pathname, kind, studentId];
  return {
    read: () => attempt(() => get<SavedWork>(key, database)),
    write: (saved) => void attempt(() => (saved ? set(key, saved, database) : del(key, database))),
  };
}
