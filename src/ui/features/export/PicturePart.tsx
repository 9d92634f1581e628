/** Exports a still image, with options for its content, theme and file format. */
import { Download } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useId, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { Look } from '../../../export/looks';
import type { Subject } from '../../../export/picture';
import { SUBJECTS, comparisonOf, pictureOf } from '../../../export/picture';
import type { App } from '../../state/context/app';
import { useApp } from '../../state/context/app';
import { besideStore } from '../../state/context/beside';
import { Press } from '../../components/Press';
import { saveBlob, saveText } from '../../lib/saveText';
import { tryExport } from '../../state/actions/tryExport';
import { fileName } from '../../state/persistence/opening';
import { Check } from '../../components/Check';
import { pngOf } from './raster';
import { stageLook } from './stageLook';

interface PictureProps {
  readonly look: Look;
  readonly onLook: (look: Look) => void;
}

function drawn(
  app: App,
  subject: Subject | 'comparison',
  style: { readonly look: Look; readonly transparent: boolean; readonly wide: boolean },
): string {
  const sides = besideStore.getState().now?.sides ?? [];
  if (subject === 'comparison') {
    const runs = sides.map((side) => ({
      name: side.short,
      run: side.app.session,
      stage: stageLook(side.app),
    }));
    return comparisonOf(runs, style);
  }
  const { timelineWindow } = app.stores.time.getState();
  const size = app.hands.port?.size();
  return pictureOf(app.session, {
    ...style,
    subject,
    stage: stageLook(app, !style.wide),
    ...(size !== undefined && {
      size: { width: size.width - size.reserveRight, height: size.height },
    }),
    ...(timelineWindow !== null && { window: timelineWindow }),
  });
}

export function PicturePart({ look, onLook }: PictureProps): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const id = useId();
  const isCompared = useStore(besideStore, ({ now }) => now !== null);
  const subjects = isCompared ? (['comparison', ...SUBJECTS] as const) : SUBJECTS;
  const [subject, setSubject] = useState<Subject | 'comparison'>(subjects[0]);
  const [wide, setWide] = useState(true);
  const [transparent, setTransparent] = useState(false);
  const svg = useMemo(
    () => drawn(app, subject, { look, transparent, wide }),
    [app, subject, look, transparent, wide],
  );
  const name = `${fileName(app.session)}-${subject}`;
  const saveSvg = (): void => saveText(`${name}.svg`, svg, 'image/svg+xml');
  const savePng = async (): Promise<void> => saveBlob(`${name}.png`, await pngOf(svg));
  return (
    <section className="export__part">
      <h3>{t('export.picture')}</h3>
      <div className="export__form">
        <label htmlFor={`${id}-subject`}>{t('export.subject')}</label>
        <select
          id={`${id}-subject`}
          className="field"
          value={subject}
          onChange={({ target }) => setSubject(target.value as Subject)}
        >
          {subjects.map((one) => (
            <option key={one} value={one}>
              {t(`export.${one}`)}
            </option>
          ))}
        </select>
        <label htmlFor={`${id}-look`}>{t('export.look')}</label>
        <select
          id={`${id}-look`}
          className="field"
          value={look}
          onChange={({ target }) => onLook(target.value as Look)}
        >
          {(['paper', 'night'] as const).map((one) => (
            <option key={one} value={one}>
              {t(`export.${one}`)}
            </option>
          ))}
        </select>
        {subject !== 'comparison' && (
          <Check label={t('export.wide')} isOn={wide} onTurn={setWide} />
        )}
        <Check label={t('export.transparent')} isOn={transparent} onTurn={setTransparent} />
      </div>
      <Preview svg={svg} />
      <div className="export__buttons">
        <Press
          className="button--outlined"
          label={t('export.svg')}
          tip={t('export.svgTip')}
          icon={Download}
          iconSize={18}
          onPress={() => void tryExport(saveSvg)}
        >
          {t('export.svg')}
        </Press>
        <Press
          className="button--outlined"
          label={t('export.png')}
          tip={t('export.pngTip')}
          icon={Download}
          iconSize={18}
          onPress={() => void tryExport(savePng)}
        >
          {t('export.png')}
        </Press>
      </div>
    </section>
  );
}

/** Displays the exact SVG that would be saved. */
function Preview({ svg }: { readonly svg: string }): ReactNode {
  const { t } = useTranslation();
  const image = useRef<HTMLImageElement>(null);
  useEffect(() => {
    const url = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
    if (image.current !== null) image.current.src = url;
    return () => URL.revokeObjectURL(url);
  }, [svg]);
  return <img ref={image} className="export__preview" alt={t('export.preview')} />;
}
