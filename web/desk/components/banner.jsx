import { Buttons } from './button.jsx';

/**
 * A message across the page, with what can be done about it.
 * @param {{text: string, list?: import('./button.jsx').ButtonList, children?: Children} & Record<string, any>} props
 */
export const Banner = ({ text, list = [], children, ...rest }) => (
  <div class="banner row" {...rest}>
    <p class="message">{text}</p>
    <div class="row">
      {children}
      <Buttons list={list} />
    </div>
  </div>
);
