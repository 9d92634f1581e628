/** Decides whether What if?, Other endings and Why? are offered. Each can give an answer away. */
import { useStore } from 'zustand';
import type { App } from './appContext';
import { useApp, useGuide } from './appContext';
import { getPageApp } from './currentMode';

/** A branch keeps the secrets of the run that it covers. */
export const canExplore = (app: App): boolean =>
  [app, getPageApp(app)].every(({ guide }) => !guide.getState().forbidsExploring);

export function useCanExplore(): boolean {
  const app = useApp();
  useGuide(() => canExplore(app));
  return useStore(getPageApp(app).guide, () => canExplore(app));
}
