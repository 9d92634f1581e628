/** Opens the presenter's window. This is not loaded lazily, because WebKit blocks a window that opens too long after a click. */
import { generateRandomId } from '../../lib/randomId';

/** The query parameter that links the presenter's window to its audience window. */
export const NOTES_URL_PARAM = 'notes';

interface NotesWindow {
  /** Names the window and its channel. */
  id?: string;
  /** Opening a popup makes browsers exit fullscreen, which then has to be restored. */
  isEndingFullscreen?: boolean;
}

export const notesWindow: NotesWindow = {};

/** Brings the window to the front if it is already open. */
export function openNotesWindow(): { readonly id: string; readonly isBlocked: boolean } {
  const id = (notesWindow.id ??= generateRandomId());
  notesWindow.isEndingFullscreen = document.fullscreenElement !== null;
  const { origin, pathname } = window.location;
  const url = `${origin}${pathname}?${NOTES_URL_PARAM}=${id}`;
  const opened = window.open(url, `conclave-notes-${id}`, 'popup,width=1100,height=760');
  opened?.focus();
  return { id, isBlocked: opened === null };
}
