/** The script that steps through the phases of a saved report. It contains nothing from a design. */

export const stepperScript = `
const section = document.getElementById('phases');
const phases = [...section.querySelectorAll('.phase')];
const [back, next, list, announcement] = section.querySelector('.stepper').children;
function show(index) {
  list.selectedIndex = index;
  for (const phase of phases) phase.classList.toggle('current', phase === phases[index]);
  back.setAttribute('aria-disabled', index === 0);
  next.setAttribute('aria-disabled', index === phases.length - 1);
}
function move(distance) {
  const index = list.selectedIndex + distance;
  if (!phases[index]) return;
  show(index);
  announcement.textContent = phases[index].querySelector('h3').textContent;
  if (section.getBoundingClientRect().top < 0) section.scrollIntoView();
}
back.addEventListener('click', () => move(-1));
next.addEventListener('click', () => move(1));
list.addEventListener('change', () => move(0));
section.classList.add('stepping');
show(0);
`;

/** The content security policy allows only the script with this hash. A test shows the new hash after a change. */
export const stepperHash = 'sha256-2iPhlS0ZnkHaaSf8eLeEQEVFbZWPTA2cV4sIQU2xq28=';
