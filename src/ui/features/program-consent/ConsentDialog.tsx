/**
 * Shows a program that came in a link, file or lesson, and asks whether to run it. The dialog has its own React root,
 * because a link is opened before the page is rendered.
 */
import type { ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { useTranslation } from 'react-i18next';
import { programConsentTexts } from '../../../i18n/en/programConsent';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import type { ButtonVariant } from '../../components/Button';
import { Button } from '../../components/Button';
import { openInProgramEditor } from '../program-editor/programEditorLauncher';
import type { App } from '../../state/context/appContext';
import './consentDialog.css';

registerUiTranslations(programConsentTexts);

type Answer = 'run' | 'edit' | 'cancel';

interface Props {
  readonly source: string;
  readonly onAnswer: (answer: Answer) => void;
}

function ConsentForm({ source, onAnswer }: Props): ReactNode {
  const { t } = useTranslation();
  const renderButton = (answer: Answer, variant: ButtonVariant): ReactNode => (
    <Button variant={variant} onPress={() => onAnswer(answer)}>
      {t(`consent.${answer}`)}
    </Button>
  );
  return (
    <>
      <h2 id="consent-title">{t('consent.title')}</h2>
      <p>{t('consent.intro')}</p>
      <pre tabIndex={0} role="region" aria-label={t('consent.code')}>
        {source}
      </pre>
      <div className="row">
        {renderButton('run', 'primary')}
        {renderButton('edit', 'outlined')}
        {renderButton('cancel', 'outlined')}
      </div>
    </>
  );
}

/** Resolves to true if the user chooses to run the program. */
export function askForConsent(app: App, source: string): Promise<boolean> {
  const dialog = document.body.appendChild(document.createElement('dialog'));
  dialog.className = 'floating consent';
  dialog.setAttribute('aria-labelledby', 'consent-title');
  // Keeps the dialog usable above a React Aria dialog, such as the one that checks students' answers.
  dialog.dataset['reactAriaTopLayer'] = 'true';
  const root = createRoot(dialog);
  flushSync(() => root.render(<ConsentForm source={source} onAnswer={(to) => dialog.close(to)} />));
  dialog.showModal();
  const cancelOnNavigation = (): void => {
    // While the page is starting, nothing else listens for a new link.
    if (document.querySelector('main') !== null) dialog.close();
    else window.location.reload();
  };
  window.addEventListener('hashchange', cancelOnNavigation);
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => {
      window.removeEventListener('hashchange', cancelOnNavigation);
      root.unmount();
      dialog.remove();
      if (dialog.returnValue === 'edit') openInProgramEditor(app, source);
      resolve(dialog.returnValue === 'run');
    });
  });
}
