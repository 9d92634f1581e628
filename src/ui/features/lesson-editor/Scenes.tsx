/** The ordered list of a draft's scenes, followed by the lesson's closing text. */
import { Search } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { ABOUT_POINTS_MAX } from '../../../scenario/limits';
import { pageStore } from '../../state/stores/pageStore';
import { Press } from '../../components/Press';
import { Field } from './Field';
import { ScenePart } from './ScenePart';
import { dropAt, useReorder } from './useReorder';
import { desk } from './ourDesk';

export function Scenes(): ReactNode {
  const { t } = useTranslation();
  const { draft, open, hasFile, isSaved } = useStore(desk.store);
  const list = useRef<HTMLOListElement>(null);
  const reorder = useReorder(list);
  const { scenes, end = '' } = draft;
  const keys = scenes.map(({ key }) => key);
  const isEmpty = scenes.length === 0;
  const moved = scenes.find(({ key }) => key === reorder.moved);
  const number = moved === undefined ? 0 : scenes.indexOf(moved) + 1;
  useEffect(() => {
    if (open !== null) showOpen(list.current, open);
  }, [open]);
  return (
    <div className="writing__body">
      {isEmpty && <p>{t('writing.begin')}</p>}
      <ol ref={list} className="writing__scenes" aria-label={t('writing.scenes')}>
        {scenes.map((scene, at) => (
          <ScenePart
            key={scene.key}
            scene={scene}
            number={at + 1}
            isOpen={scene.key === open}
            reorder={reorder}
            drop={dropAt(reorder, keys, at)}
          />
        ))}
      </ol>
      <p className="visually-hidden" role="status">
        {moved !== undefined &&
          t('writing.moved', {
            title: moved.title || t('writing.sceneNumber', { number }),
            number,
            all: scenes.length,
          })}
      </p>
      <Press
        className="button--outlined"
        label={t('writing.findScenario')}
        icon={Search}
        iconSize={18}
        onPress={() => pageStore.setState({ dialog: 'scenarios' })}
      >
        {t('writing.findScenario')}
      </Press>
      {!isEmpty && (
        <Field
          label={t('writing.end')}
          value={end}
          most={ABOUT_POINTS_MAX}
          onType={(text) => desk.change((now) => ({ ...now, end: text }), 'end of the lesson')}
        />
      )}
      {!isEmpty && isSaved && !hasFile && <p className="writing__said">{t('writing.noFile')}</p>}
    </div>
  );
}

/** Scrolls the expanded scene into view, and focuses it unless another control has focus. */
function showOpen(list: HTMLElement | null, key: string): void {
  const item = list?.querySelector<HTMLElement>(`[data-key="${key}"]`);
  item?.scrollIntoView({ block: 'start' });
  const { activeElement } = document;
  const isFree = activeElement === document.body || activeElement?.matches('.caption') === true;
  if (isFree) item?.focus({ preventScroll: true });
}
