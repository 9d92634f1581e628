import { useStore } from 'zustand';
import { useApp } from '../../../state/context/appContext';

/** Renders the component again when a part of the run is replaced, but not when the playhead moves. */
export function useRunRevision(): number {
  const { session, stores } = useApp();
  return useStore(stores.player, () => session.revision);
}
