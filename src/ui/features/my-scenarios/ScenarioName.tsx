/** The parts of the top bar's title that load on demand: the field for the name, and whether the run is saved. */
import { Check, History, Save, TriangleAlert } from 'lucide-react';
import type { ReactNode, RefObject } from 'react';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { MAX_LABEL_CODE_POINTS } from '../../../scenario/limits';
import { Button } from '../../components/Button';
import { TextField } from '../../components/forms/TextField';
import { hasTemporaryStorage } from '../../lib/detectHosting';
import { useApp } from '../../state/context/appContext';
import { annotateRun } from '../../state/drafts/annotateRun';
import { useDraftChanges } from '../../state/drafts/browserDrafts';
import { getSaveStatus, saveAsFile } from '../../state/drafts/scenarioAutosave';
import { scenarioStorage } from '../../state/drafts/scenarioStorage';
import { CommentsToCheck } from '../comments/CommentsToCheck';
import type { NameFieldExit } from './nameWriter';
import { createNameWriter } from './nameWriter';
import { openSavedScenario } from './scenarioActions';
import './scenarioName.css';

interface NameFieldProps {
  /** What the user typed while this code was loading. */
  readonly typed: RefObject<string>;
  /** Is told whether a key closed the field, so that the focus needs a new place. */
  readonly onClose: (byKey: boolean) => void;
}

export function NameField({ typed: early, onClose }: NameFieldProps): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { scenario } = app.session;
  const [writer] = useState(() => createNameWriter(app));
  const [text, setText] = useState(
    () => early.current.slice(0, MAX_LABEL_CODE_POINTS) || (scenario.name ?? ''),
  );
  const isClosed = useRef(false);
  const close = (how: NameFieldExit): void => {
    // Removing a focused field also blurs it.
    if (isClosed.current) return;
    isClosed.current = true;
    writer.finish(text, how);
    onClose(how !== 'blur');
  };
  return (
    <TextField
      className="scenario-name"
      label={t('mine.name')}
      hideLabel
      autoFocus
      dir="auto"
      autoComplete="off"
      enterKeyHint="done"
      maxLength={MAX_LABEL_CODE_POINTS}
      placeholder={writer.fallback}
      value={text}
      onChange={(typed) => {
        setText(typed);
        writer.type(typed);
      }}
      onFocus={({ target }) => target.setSelectionRange(early.current.length, text.length)}
      onBlur={() => close('blur')}
      onKeyDown={(event) => {
        const { key, nativeEvent } = event;
        if ((key !== 'Enter' && key !== 'Escape') || nativeEvent.isComposing) return;
        // The key must not reach the page's shortcuts, or the button that gets the focus.
        event.preventDefault();
        event.stopPropagation();
        close(key);
      }}
    />
  );
}

export function SaveStatus(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { session, stores } = app;
  useDraftChanges(scenarioStorage);
  useStore(stores.player, () => session.scenario);
  const savedAs = useStore(stores.player, () => session.savedAs);
  const status = savedAs === null ? 'copy' : getSaveStatus(savedAs);
  const renderButton = (label: string, icon: typeof Save, onPress: () => void, tip = label) => (
    <Button label={label} aria-label={label} icon={icon} iconSize={16} tip={tip} onPress={onPress}>
      <span>{label}</span>
    </Button>
  );
  return (
    <>
      <div className="save-status" data-status={status} role="status">
        {status === 'saved' && (
          <p data-tip={t('mine.tip.saved')}>
            <Check size={16} aria-hidden />
            <span>{t(hasTemporaryStorage() ? 'storage.temporary' : 'mine.status.saved')}</span>
          </p>
        )}
        {status === 'copy' && renderButton(t('mine.saveCopy'), Save, () => annotateRun(app, {}))}
        {status === 'failed' &&
          renderButton(t('mine.status.failed'), TriangleAlert, () => saveAsFile(app))}
        {status === 'outdated' &&
          renderButton(
            t('mine.status.outdated'),
            History,
            () => void openSavedScenario(app, savedAs!.id),
            t('mine.tip.outdated'),
          )}
      </div>
      <CommentsToCheck />
    </>
  );
}
