/**
 * The Export dialog: saves a run as an image, an animation or a text log, for slides and papers.
 */
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { Look } from '../../../export/looks';
import { pageStore } from '../../state/stores/pageStore';
import { useApp } from '../../state/context/app';
import { shownTheme, useDarkSystem } from '../../state/persistence/theme';
import { instant } from '../../../i18n/format';
import { exportTexts } from '../../../i18n/en/export';
import { addPageTexts } from '../../../i18n/words';
import { EventsPart } from './EventsPart';
import { FilmPart } from './FilmPart';
import { usePart } from './part';
import { PicturePart } from './PicturePart';
import './export.css';

addPageTexts(exportTexts);

function useShownLook(): Look {
  const theme = useStore(pageStore, (state) => state.theme);
  return shownTheme(theme, useDarkSystem());
}

export function ExportSheet(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  // Pause, so that all exports show the same moment.
  useEffect(() => app.controls.pause(), [app]);
  const [look, setLook] = useState(useShownLook());
  return (
    <div className="export">
      <p className="dialog__intro">{t('export.intro')}</p>
      <PicturePart look={look} onLook={setLook} />
      <RangePart look={look} />
    </div>
  );
}

function RangePart({ look }: { readonly look: Look }): ReactNode {
  const { t, i18n } = useTranslation();
  const range = usePart();
  const words = {
    from: instant(range.fromUs, i18n.language),
    to: instant(range.toUs, i18n.language),
  };
  return (
    <section className="export__part">
      <h3>{t('export.part')}</h3>
      <p>{t(range.isLoop ? 'export.loop' : 'export.election', words)}</p>
      <h4>{t('export.animation')}</h4>
      <FilmPart look={look} range={range} />
      <h4>{t('export.events')}</h4>
      <EventsPart range={range} />
    </section>
  );
}
