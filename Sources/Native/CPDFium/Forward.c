#include "CPDFium.h"

#include "DynamicLoad.h"

static quorum_library libpdfium = {"libpdfium.so"};

const char *quorum_pdfium_load(void) { return quorum_library_load(&libpdfium); }

#define FORWARD(result, name, parameters, arguments) QUORUM_FORWARD(&libpdfium, result, name, parameters, arguments)

FORWARD(void, FPDF_InitLibrary, (void), ())
FORWARD(unsigned long, FPDF_GetLastError, (void), ())
FORWARD(FPDF_DOCUMENT, FPDF_LoadDocument, (const char *path, const char *password), (path, password))
FORWARD(void, FPDF_CloseDocument, (FPDF_DOCUMENT document), (document))
FORWARD(int, FPDF_GetPageCount, (FPDF_DOCUMENT document), (document))
FORWARD(FPDF_PAGE, FPDF_LoadPage, (FPDF_DOCUMENT document, int index), (document, index))
FORWARD(void, FPDF_ClosePage, (FPDF_PAGE page), (page))
FORWARD(int, FPDF_GetPageBoundingBox, (FPDF_PAGE page, FS_RECTF *box), (page, box))
FORWARD(int, FPDFPage_CountObjects, (FPDF_PAGE page), (page))
FORWARD(FPDF_PAGEOBJECT, FPDFPage_GetObject, (FPDF_PAGE page, int index), (page, index))
FORWARD(int, FPDFPageObj_GetType, (FPDF_PAGEOBJECT object), (object))
FORWARD(int, FPDFPageObj_GetBounds,
    (FPDF_PAGEOBJECT object, float *left, float *bottom, float *right, float *top), (object, left, bottom, right, top))
FORWARD(int, FPDFFormObj_CountObjects, (FPDF_PAGEOBJECT form), (form))
FORWARD(FPDF_PAGEOBJECT, FPDFFormObj_GetObject, (FPDF_PAGEOBJECT form, unsigned long index), (form, index))
FORWARD(int, FPDFPageObj_GetMatrix, (FPDF_PAGEOBJECT object, FS_MATRIX *matrix), (object, matrix))
FORWARD(int, FPDFPageObj_GetFillColor,
    (FPDF_PAGEOBJECT object, unsigned *red, unsigned *green, unsigned *blue, unsigned *alpha),
    (object, red, green, blue, alpha))
FORWARD(FPDF_FONT, FPDFTextObj_GetFont, (FPDF_PAGEOBJECT object), (object))
FORWARD(size_t, FPDFFont_GetBaseFontName, (FPDF_FONT font, void *buffer, size_t capacity), (font, buffer, capacity))
FORWARD(int, FPDFPageObj_CountMarks, (FPDF_PAGEOBJECT object), (object))
FORWARD(FPDF_PAGEOBJECTMARK, FPDFPageObj_GetMark, (FPDF_PAGEOBJECT object, unsigned long index), (object, index))
FORWARD(int, FPDFPageObj_RemoveMark, (FPDF_PAGEOBJECT object, FPDF_PAGEOBJECTMARK mark), (object, mark))
FORWARD(int, FPDFPageObjMark_GetParamBlobValue,
    (FPDF_PAGEOBJECTMARK mark, const char *key, void *buffer, unsigned long capacity, unsigned long *length),
    (mark, key, buffer, capacity, length))
FORWARD(FPDF_TEXTPAGE, FPDFText_LoadPage, (FPDF_PAGE page), (page))
FORWARD(void, FPDFText_ClosePage, (FPDF_TEXTPAGE text), (text))
FORWARD(int, FPDFText_CountChars, (FPDF_TEXTPAGE text), (text))
FORWARD(unsigned int, FPDFText_GetUnicode, (FPDF_TEXTPAGE text, int index), (text, index))
FORWARD(int, FPDFText_IsHyphen, (FPDF_TEXTPAGE text, int index), (text, index))
FORWARD(int, FPDFText_HasUnicodeMapError, (FPDF_TEXTPAGE text, int index), (text, index))
FORWARD(double, FPDFText_GetFontSize, (FPDF_TEXTPAGE text, int index), (text, index))
FORWARD(int, FPDFText_GetMatrix, (FPDF_TEXTPAGE text, int index, FS_MATRIX *matrix), (text, index, matrix))
FORWARD(int, FPDFText_GetCharOrigin, (FPDF_TEXTPAGE text, int index, double *x, double *y), (text, index, x, y))
FORWARD(int, FPDFText_GetLooseCharBox, (FPDF_TEXTPAGE text, int index, FS_RECTF *box), (text, index, box))
FORWARD(int, FPDFText_GetCharBox,
    (FPDF_TEXTPAGE text, int index, double *left, double *right, double *bottom, double *top),
    (text, index, left, right, bottom, top))
FORWARD(int, FPDFText_IsGenerated, (FPDF_TEXTPAGE text, int index), (text, index))
FORWARD(FPDF_PAGEOBJECT, FPDFText_GetTextObject, (FPDF_TEXTPAGE text, int index), (text, index))
