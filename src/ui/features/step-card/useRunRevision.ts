/** Renders the component again when a part of the run is replaced, but not when the playhead moves. */
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';

export function useRunRevision(): number {
  const { session, stores } = useApp();
  return useStore(stores.player, () => session.revision);
}
