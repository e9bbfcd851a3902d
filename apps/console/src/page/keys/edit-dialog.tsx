import { useState } from 'preact/hooks';
import { noBytes } from '../gateway/bytes.ts';
import { keyText } from '../gateway/visible-text.ts';
import { Dialog, Problem } from '../parts/parts.tsx';
import { useAnswer } from '../shell/use-answer.ts';
import { editableText } from '../values/editable-text.ts';
import { draftId, drafts } from './drafts.ts';
import { type EditDialogProps, EditForm } from './edit-form.tsx';

/** Edits a key. If there is a draft, it continues with that. */
export function EditDialog(props: EditDialogProps) {
  const { name, prefix = noBytes, current, onClose } = props;
  const [draft] = useState(() => drafts.peek().get(draftId(name)));
  const original = draft?.original ?? current?.value ?? noBytes;
  const { value: loaded, error } = useAnswer(
    () => Promise.all([editableText(original), import('../values/text-editor.tsx')]),
    [],
  );
  if (error) {
    return (
      <Dialog title="This value cannot be edited" onClose={onClose}>
        <Problem error={error} />
      </Dialog>
    );
  }
  if (loaded === undefined) return null;
  const [format, { TextEditor }] = loaded;
  const fresh = {
    key: name,
    typedName: keyText(name ?? prefix),
    original,
    text: format.text,
    modRevision: current?.modRevision ?? 0,
    isReviewing: false,
    isTyped: false,
  };
  // A draft does not keep the newer value that a conflict has shown, so it must not replace that without a review.
  const modRevision = Math.min((draft ?? fresh).modRevision, fresh.modRevision);
  return <EditForm {...props} format={format} TextEditor={TextEditor} initial={{ ...(draft ?? fresh), modRevision }} />;
}
