/** The lesson editor panel beside the stage, with the actions that apply to the whole lesson. */
import { Play, Plus, Redo2, Undo2, X } from 'lucide-react';
import type { KeyboardEvent, ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { LABEL_POINTS_MAX } from '../../../scenario/limits';
import { pageStore } from '../../state/stores/pageStore';
import { shortcut } from '../../state/actions/pageActs';
import { useApp } from '../../state/context/app';
import { Press } from '../../components/Press';
import { writingTexts } from '../../../i18n/en/writing';
import { addPageTexts } from '../../../i18n/words';
import { add } from './adding';
import { desk } from './ourDesk';
import { typedLine } from './draft';
import { HandOn } from './HandOn';
import { Scenes } from './Scenes';
import { tryOut, usePresented } from './playing';
import './writing.css';

export { YourLessons } from './YourLessons';
export { add, addListed, addScene } from './adding';
export { turnDesk } from './turnDesk';

addPageTexts(writingTexts);

export function WritingDock(): ReactNode {
  const { t } = useTranslation();
  usePresented();
  const [isLeaving, setLeaving] = useState(false);
  const id = useStore(desk.store, (state) => state.id);
  return (
    <div
      className="writing"
      role="group"
      aria-label={t('writing.frame')}
      tabIndex={-1}
      onKeyDown={press}
      data-scrolls
    >
      <Head />
      {isLeaving ? (
        <HandOn key={id} onBack={() => setLeaving(false)} />
      ) : (
        <>
          <Scenes />
          <Ways onHandOn={() => setLeaving(true)} />
        </>
      )}
    </div>
  );
}

/**
 * Inside the editor, undo and redo apply to the draft. Escape leaves a text field, so that global
 * shortcuts work again.
 */
function press(event: KeyboardEvent<HTMLElement>): void {
  const { key, ctrlKey, metaKey, shiftKey } = event;
  const target = event.target as HTMLElement;
  const letter = ctrlKey || metaKey ? key.toLowerCase() : '';
  if (letter === 'z' && !shiftKey) desk.undo();
  else if (letter === 'z' || letter === 'y') desk.redo();
  else if (letter === 'k') pageStore.setState({ dialog: 'palette' });
  else if (key === 'Escape' && target.matches('input, textarea')) {
    const scene = target.closest<HTMLElement>('[data-key]');
    if (scene !== null) scene.focus();
    else target.blur();
  } else return;
  event.preventDefault();
}

function Head(): ReactNode {
  const { t } = useTranslation();
  const { stores } = useApp();
  const { draft, past, future, isSaved, told } = useStore(desk.store);
  return (
    <header className="writing__head">
      <input
        dir="auto"
        className="writing__name"
        aria-label={t('writing.name')}
        placeholder={t('writing.noTitle')}
        maxLength={LABEL_POINTS_MAX}
        autoComplete="off"
        value={draft.title}
        onChange={({ target }) =>
          desk.change(
            (now) => ({ ...now, title: typedLine(target.value, LABEL_POINTS_MAX) }),
            'title of the lesson',
          )
        }
      />
      <Press
        label={t('writing.undo')}
        icon={Undo2}
        iconSize={18}
        reason={past.length === 0 ? t('writing.nothingToUndo') : null}
        onPress={desk.undo}
      />
      <Press
        label={t('writing.redo')}
        icon={Redo2}
        iconSize={18}
        reason={future.length === 0 ? t('writing.nothingToRedo') : null}
        onPress={desk.redo}
      />
      <Press
        label={t('writing.close')}
        icon={X}
        iconSize={18}
        onPress={() => stores.lesson.setState({ writing: false })}
      />
      {!isSaved && (
        <p className="writing__alert" role="alert">
          {t('writing.notSaved')}
        </p>
      )}
      {told !== null && (
        <p className="writing__alert" role="status">
          {t(`writing.${told}`)}{' '}
          <Press className="button--outlined" label={t('writing.understood')} onPress={desk.heard}>
            {t('writing.understood')}
          </Press>
        </p>
      )}
    </header>
  );
}

function Ways({ onHandOn }: { readonly onHandOn: () => void }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const isEmpty = useStore(desk.store, ({ draft }) => draft.scenes.length === 0);
  return (
    <footer className="writing__ways">
      <Press
        className={isEmpty ? 'button--strong' : 'button--outlined'}
        label={t('writing.add')}
        tip={t('writing.addTip')}
        icon={Plus}
        iconSize={18}
        shortcut={shortcut('addToLesson')}
        onPress={() => void add(app)}
      >
        {t('writing.add')}
      </Press>
      <Press
        className="button--outlined"
        label={t('writing.try')}
        icon={Play}
        iconSize={18}
        reason={isEmpty ? t('writing.empty') : null}
        onPress={() => void tryOut(app)}
      >
        {t('writing.try')}
      </Press>
      <Press className="button--outlined" label={t('writing.handOn')} onPress={onHandOn}>
        {t('writing.handOn')}
      </Press>
    </footer>
  );
}
