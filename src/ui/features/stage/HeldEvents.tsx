/** What the cluster view shows while events are on hold. The banner loads on first use. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { createLazyComponent } from '../../components/createLazyComponent';
import { LazyBoundary } from '../../components/LazyBoundary';
import { useApp } from '../../state/context/appContext';

export const loadHeldEventsBanner = () => import('./HeldEventsBanner');
const Banner = createLazyComponent(async () => (await loadHeldEventsBanner()).HeldEventsBanner);

function useIsHeld(): boolean {
  const { session, stores } = useApp();
  return useStore(stores.player, () => session.world.holding.length > 0);
}

export function LazyHeldEventsBanner(): ReactNode {
  return (
    useIsHeld() && (
      <LazyBoundary>
        <Banner />
      </LazyBoundary>
    )
  );
}

/** The row below the cluster that the banner lies over on a phone. */
export function HeldEventsRow(): ReactNode {
  const { stores } = useApp();
  const isChoicePanelOpen = useStore(stores.view, ({ panel }) => panel === 'choosing');
  return useIsHeld() && !isChoicePanelOpen && <div className="held-row" />;
}
