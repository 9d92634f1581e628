/**
 * The Share dialog section with the HTML for embedding this run in another site, and the embed's
 * options.
 */
import { Check, Copy } from 'lucide-react';
import type { ReactNode } from 'react';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { figureIn } from '../../../scenario/figure';
import type { FrameLook, FrameTheme } from '../../../scenario/frameLink';
import { FRAME_THEMES, USUAL_LOOK, frameLink, readFrameLink } from '../../../scenario/frameLink';
import { untilUsOf } from '../../../scenario/shift';
import { isOneFile, isOwnMachine } from '../../lib/host';
import { useApp } from '../../state/context/app';
import { copyFrom } from '../../lib/copying';
import { Press } from '../../components/Press';
import { frameTexts } from '../../../i18n/en/frame';
import { addPageTexts } from '../../../i18n/words';
import { frameCode } from './frameCode';
import './framePart.css';

addPageTexts(frameTexts);

/** The start and end times as typed, in ms. */
interface Typed {
  readonly from: string;
  readonly to: string;
}

/** Defaults the embed's time range to the loop marked on the leader bar. */
function useMarked(): Typed {
  const { stores } = useApp();
  const [marked] = useState(() => {
    const { fromUs, toUs } = stores.time.getState().loop;
    const written = (us: number | null): string => (us === null ? '' : String(us / 1000));
    return { from: written(fromUs), to: written(toUs) };
  });
  return marked;
}

export function FramePart({ link }: { readonly link: string }): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const marked = useMarked();
  const [typed, type] = useState(marked);
  const [look, setLook] = useState({ ...USUAL_LOOK, loop: marked.to !== '' });
  const change = (part: Partial<FrameLook>): void => setLook({ ...look, ...part });
  if (isOneFile) return null;
  const wrong = [typed.from, typed.to].find((text) => text !== '' && figureIn(text) === null);
  const whole = frameLink(link, {
    ...look,
    fromMs: figureIn(typed.from),
    toMs: figureIn(typed.to),
  });
  const read = readFrameLink(whole);
  const isEndless = look.loop && typed.to === '' && untilUsOf(session.scenario) === null;
  const problem =
    wrong !== undefined
      ? t('frame.noTime', { text: wrong })
      : !read.ok
        ? read.problems.map((one) => one.problem).join(' ')
        : isEndless
          ? `${t('frame.endless')} ${t('frame.fillTo')}`
          : null;
  return (
    <details className="share__files frame-part">
      <summary>
        <h3>{t('frame.title')}</h3>
      </summary>
      <p>{t('frame.intro')}</p>
      {isOwnMachine() && <p className="share__note">{t('frame.ownMachine')}</p>}
      <div className="frame-part__look">
        {(['from', 'to'] as const).map((name) => (
          <label key={name}>
            {t(`frame.${name}`)}
            <input
              className="field"
              inputMode="decimal"
              autoComplete="off"
              placeholder={t(name === 'from' ? 'frame.fromStart' : 'frame.toEnd')}
              value={typed[name]}
              onChange={(event) => type({ ...typed, [name]: event.target.value })}
            />
            {t('frame.ms')}
          </label>
        ))}
        <label>
          {t('frame.theme')}
          <select
            className="field"
            value={look.theme}
            onChange={(event) => change({ theme: event.target.value as FrameTheme })}
          >
            {FRAME_THEMES.map((theme) => (
              <option key={theme} value={theme}>
                {t(`frame.theme.${theme}`)}
              </option>
            ))}
          </select>
        </label>
        {(['loop', 'controls'] as const).map((name) => (
          <label key={name}>
            <input
              type="checkbox"
              checked={look[name]}
              onChange={(event) => change({ [name]: event.target.checked })}
            />
            {t(`frame.${name}`)}
          </label>
        ))}
      </div>
      {problem === null ? <Code link={whole} /> : <p role="alert">{problem}</p>}
    </details>
  );
}

function Code({ link }: { readonly link: string }): ReactNode {
  const { t } = useTranslation();
  const field = useRef<HTMLTextAreaElement>(null);
  const [copied, setCopied] = useState<{ readonly link: string; readonly done: boolean }>();
  const code = frameCode(new URL(`./embed.html${link}`, location.href).href, document.title);
  const now = copied?.link === link ? copied : undefined;
  const copy = async (): Promise<void> => setCopied({ link, done: await copyFrom(field.current) });
  return (
    <>
      <textarea
        ref={field}
        className="field mono frame-part__code"
        aria-label={t('frame.code')}
        rows={4}
        value={code}
        readOnly
        onFocus={(event) => event.target.select()}
      />
      <div className="share__buttons">
        <Press
          className="button--outlined"
          label={t('frame.copy')}
          icon={now?.done === true ? Check : Copy}
          iconSize={18}
          onPress={() => void copy()}
        >
          {now?.done === true ? t('share.copied') : t('frame.copy')}
        </Press>
        <p className="share__note" role="status">
          {now?.done === false && t('frame.copyByHand')}
        </p>
      </div>
    </>
  );
}
