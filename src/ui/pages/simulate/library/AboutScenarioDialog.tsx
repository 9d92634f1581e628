/** Shows the open scenario's name and description, and what to watch for at each key event. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useApp } from '../../../state/context/appContext';
import { closeDialogAndFocusCaption } from '../../../state/actions/closeDialog';
import { Button } from '../../../components/Button';
import './library.css';

export function AboutScenarioDialog(): ReactNode {
  const { t } = useTranslation();
  const { session, controls } = useApp();
  const { name, about, watch = [], notes } = session.scenario;
  const hasNoDescription = about === undefined && notes === undefined && watch.length === 0;
  return (
    <div className="stack stack--loose about">
      <h3 dir="auto">{name}</h3>
      {about !== undefined && (
        <p dir="auto" className="about__prose">
          {about}
        </p>
      )}
      {hasNoDescription && <p>{t('about.silent')}</p>}
      {watch.length > 0 && (
        <section>
          <h4>{t('about.watch')}</h4>
          <ul className="stack about__watch">
            {watch.map(({ beat: keyEvent, say }, index) => (
              <li key={index}>
                <Button
                  variant="outlined"
                  onPress={() => {
                    closeDialogAndFocusCaption();
                    controls.seekToKeyEvent(keyEvent);
                  }}
                >
                  {t('about.keyEvent', { keyEvent })}
                </Button>
                <span dir="auto">{say}</span>
              </li>
            ))}
          </ul>
        </section>
      )}
      {notes !== undefined && (
        <section>
          <h4>{t('about.notes')}</h4>
          <p dir="auto" className="about__prose">
            {notes}
          </p>
        </section>
      )}
    </div>
  );
}
