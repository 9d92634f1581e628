/** Chooses which kinds of message the timeline shows, and explains the timeline's symbols. */
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { Kind } from '../../../scene/timeline/messageKinds';
import type { LineEnd } from '../../../scene/timeline/types';
import { LINE_ENDS } from '../../../scene/timeline/types';
import { LINE_END_PATHS, shapePath } from '../../../render/timeline/looks';
import { useApp } from '../../state/context/app';
import { showKind } from '../../state/stores/timelineStore';
import { spaceOf } from '../../../i18n/words';

const LOOKS = ['leads', 'claims', 'stands', 'plain', 'down', 'paused'] as const;

export function KindsSheet({ onClose }: { readonly onClose: () => void }): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const kinds = useStore(stores.timeline, (state) => state.kinds);
  const sheet = useRef<HTMLDivElement>(null);
  useEffect(() => sheet.current?.querySelector('input')?.focus(), []);
  return (
    <div
      ref={sheet}
      className="timeline__sheet"
      data-scrolls
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.preventDefault();
        onClose();
      }}
    >
      <fieldset>
        <legend>{t('timeline.kindsTitle')}</legend>
        {kinds.length === 0 && <p>{t('timeline.noKinds')}</p>}
        {kinds.map((kind) => (
          <KindLine key={kind.key} kind={kind} />
        ))}
      </fieldset>
      <div>
        <h3>{t('timeline.ends')}</h3>
        <ul>
          {LINE_ENDS.map((end) => (
            <li key={end}>
              <EndGlyph end={end} />
              {t(`timeline.mark.${end}`)}
            </li>
          ))}
        </ul>
      </div>
      <div>
        <h3>{t('timeline.along')}</h3>
        <ul>
          {LOOKS.map((look) => (
            <li key={look}>
              <span className={`timeline__look timeline__look--${look}`} aria-hidden="true" />
              {t(`timeline.look.${look}`)}
            </li>
          ))}
        </ul>
      </div>
    </div>
  );
}

function KindLine({ kind: { key, type, face } }: { readonly kind: Kind }): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const shown = useStore(stores.timeline, (state) => !state.hidden.has(key));
  const word = face.word === '' ? '' : t(face.word, { ns: spaceOf(session.algorithm) });
  return (
    <label className="timeline__kind">
      <input
        type="checkbox"
        checked={shown}
        onChange={(event) => showKind(stores.timeline, key, event.target.checked)}
      />
      <svg width={24} height={18} viewBox="-12 -9 24 18" aria-hidden="true">
        <path className={`dot dot--${face.shape} tone-${face.colour}`} d={shapePath(face.shape)} />
      </svg>
      <span>{face.initial === type ? type : `${type} (${face.initial})`}</span>
      <span className="timeline__type">{word}</span>
    </label>
  );
}

/** A sample message line with the symbol for how the message ended. */
function EndGlyph({ end }: { readonly end: LineEnd }): ReactNode {
  const isFilled = end === 'delivered';
  return (
    <svg width={40} height={20} viewBox="-26 -10 40 20" aria-hidden="true">
      <line className="timeline__sample" x1={-24} x2={0} y1={0} y2={0} />
      <path
        className={
          isFilled ? 'timeline__end timeline__end--full' : `timeline__end timeline__end--${end}`
        }
        d={LINE_END_PATHS[end]}
      />
    </svg>
  );
}
