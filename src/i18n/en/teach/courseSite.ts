/** English texts for the course site that links point to, and for publishing it. */
export const courseSiteTexts = {
  'site.enter': 'Use my course site',
  'site.change': 'Change',
  'site.changeLabel': 'Change the course site',
  'site.current': 'Course site:',
  'site.address': 'Course site URL',
  'site.example': 'https://example.org/conclave/',
  'site.hint':
    'Where students open Conclave. This copy uses it for all links, embed codes and QR codes in this browser.',
  'site.save': 'Use this site',
  'site.cancel': 'Cancel',
  'site.remove': 'Remove',
  'site.none': 'No site yet? Publish one',
  'site.offer':
    'Links lead to this page. You entered a course site earlier, perhaps for another course.',
  'site.accept': 'Use {{site}}',
  'site.decline': 'Keep this page’s address',
  'site.login': 'Links open for those who can log in to Moodle.',
  'site.singleSignOn':
    'With single sign-on, a student who is logged out may get the start page, and must open the link again.',
  'site.invalid': 'Enter a web address, such as https://example.org/conclave/.',
  'site.password': 'Remove the user name and password, or every link would contain them.',
  'site.moodlePage':
    'This page of Moodle does not open Conclave. Enter the link of the File resource, which contains mod/resource/view.php, or the URL of your site.',
  'site.notStored':
    'The browser could not save this choice, so it lasts only until you close this tab.',
  'site.submission': 'You can still hand this one in, because it contains your answers.',
  'site.qr': 'QR code',
  'site.qrLabel': 'QR code of the link',
  'site.qrSave': 'Save the QR code',
  'site.qrTooLong': 'This link is too long for a QR code. Send the link or a file instead.',

  'publish.intro':
    'Put Conclave on the web once, and your links open for every student. It needs no database or accounts.',
  'publish.downloadStep': 'Download the site',
  'publish.download': 'Download ZIP',
  'publish.packing': 'Packing the site…',
  'publish.saved': 'Saved {{name}} ({{size}} MB).',
  'publish.contents': 'Your own lessons, homework and grades are not in it.',
  'publish.uploadStep': 'Upload it',
  'publish.upload':
    'Unpack it into any folder of a host that needs no login, such as your web space or GitHub Pages.',
  'publish.login':
    'A login, such as Moodle’s single sign-on, can drop the part of a link after #. A student who was logged out then gets the start page, and must open the link again.',
  'publish.moodle':
    'If Moodle is your only host, add a File resource, unzip it there, set index.html as the main file, and set Appearance > Display to Open.',
  'publish.limit':
    'The file has more than 10 MB. If your host refuses it, ask its administrator to raise the upload limit.',
  'publish.addressStep': 'Enter its address',
} as const;
