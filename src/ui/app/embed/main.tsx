/**
 * The entry point of `embed.html`, which shows one run inside another site. It is bundled as a
 * single script, because a sandboxed iframe without an origin cannot load modules. It never uses
 * browser storage.
 */
import '@fontsource-variable/atkinson-hyperlegible-next/wght.css';
import '@fontsource-variable/atkinson-hyperlegible-mono/wght.css';
import '../../../styles/theme.css';
import '../../components/failures.css';
import '../../../styles/stage.css';
import '../../../styles/messages.css';
import '../../../styles/nodes.css';
import '../../../styles/rings.css';
import '../../features/stage/overlays.css';
import '../../../styles/strip.css';
import './embed.css';
import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { texts } from '../../../narration/texts';
import { loadProperties } from '../../../properties/registry';
import type { FrameTheme } from '../../../scenario/frameLink';
import { readFrameLink } from '../../../scenario/frameLink';
import { loadLink } from '../../../scenario/load';
import type { Problem } from '../../../scenario/types';
import { findVersionWarning } from '../../../scenario/versionWarning';
import type { Theme } from '../../state/stores/pageStore';
import { pageStore } from '../../state/stores/pageStore';
import { showTheme } from '../../state/persistence/theme';
import { frameTexts } from '../../../i18n/en/frame';
import { page } from '../../../i18n/en/page';
import { stage } from '../../../i18n/en/stage';
import { startWords } from '../../../i18n/words';
import '../points';
import { Frame, FrameTrouble } from './Frame';
import { createFramed, endOf } from './framed';
import { bindFrameKeys } from './frameKeys';

const THEMES: Readonly<Record<FrameTheme, Theme>> = {
  auto: 'system',
  light: 'paper',
  dark: 'night',
};

/** Returns the embedded run that the fragment describes, or an error page. */
async function shown(fragment: string): Promise<ReactNode> {
  const refused = (problems: readonly Problem[]): ReactNode => <FrameTrouble problems={problems} />;
  const address = readFrameLink(fragment);
  if (!address.ok) return refused(address.problems);
  const { link, look } = address.value;
  pageStore.setState({ theme: THEMES[look.theme] });
  const loaded = await loadLink(link);
  if (!loaded.ok) return refused(loaded.problems);
  if (look.loop && endOf(loaded.value, look) === null) {
    const [problem, hint] = [frameTexts['frame.endless'], frameTexts['frame.endlessHint']];
    return refused([{ path: 'loop', problem, hint }]);
  }
  const { id, workload } = loaded.value.algorithm;
  await loadProperties(id, workload?.id);
  const framed = createFramed(loaded.value, link, look);
  bindFrameKeys(framed.app.controls);
  const mayDiffer = findVersionWarning(loaded.value) !== null;
  return <Frame framed={framed} controls={look.controls} mayDiffer={mayDiffer} />;
}

async function boot(): Promise<void> {
  startWords({ ...page, ...stage, ...frameTexts }, texts);
  pageStore.setState({ framed: true });
  showTheme();
  const root = document.getElementById('root');
  if (root === null) throw new Error('the frame has no #root');
  // A new URL means a different run, so start from scratch.
  window.addEventListener('hashchange', () => window.location.reload());
  const content = await shown(window.location.hash).catch((error: unknown) => {
    const problem = error instanceof Error ? error.message : String(error);
    return <FrameTrouble problems={[{ path: '', problem, hint: '' }]} />;
  });
  createRoot(root).render(content);
}

void boot();
