import { useRef } from 'preact/hooks';
import { Button } from './button.jsx';

/**
 * A button that asks for a file.
 * @param {Omit<ButtonProps, 'run'> & {name: string, accept: string, onFile: (file: File) => unknown}} props `name` is the input's `data-field`
 */
export function FileButton({ name, accept, onFile, ...button }) {
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  return (
    <>
      <input
        ref={input}
        type="file"
        hidden
        accept={accept}
        data-field={name}
        onChange={({ currentTarget }) => {
          if (currentTarget.files?.[0]) onFile(currentTarget.files[0]);
          currentTarget.value = ''; // so that the same file can be chosen again
        }}
      />
      <Button {...button} run={() => button.busy || input.current?.click()} />
    </>
  );
}
