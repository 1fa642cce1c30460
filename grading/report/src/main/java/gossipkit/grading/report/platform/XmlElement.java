package gossipkit.grading.report.platform;

import gossipkit.grading.core.base.GraderFault;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** A minimal builder for XML reports such as {@code junit.xml}. An element holds text or other elements. */
final class XmlElement {

    private final String name;
    private final Map<String, Object> attributes = new LinkedHashMap<>();
    private final List<XmlElement> children = new ArrayList<>();
    private String text;

    XmlElement(String name) {
        this.name = name;
    }

    /** Appends a child element, and returns it. */
    XmlElement add(String childName) {
        XmlElement child = new XmlElement(childName);
        children.add(child);
        return child;
    }

    XmlElement attribute(String key, Object value) {
        attributes.put(key, value);
        return this;
    }

    void text(String content) {
        text = content;
    }

    /** The document with this root: indented, with the same bytes on every platform. */
    String document() {
        StringWriter document = new StringWriter();
        try {
            // Uses the JDK's own writer, whatever else is on the class path.
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(document);
            xml.writeStartDocument("UTF-8", "1.0");
            write(xml, "\n");
            xml.writeEndDocument();
            xml.flush();
        } catch (XMLStreamException e) {
            throw new GraderFault("a report cannot be written as XML", e);
        }
        return document + "\n";
    }

    private void write(XMLStreamWriter xml, String lineBreakAndIndent) throws XMLStreamException {
        boolean empty = text == null && children.isEmpty();
        xml.writeCharacters(lineBreakAndIndent);
        if (empty) {
            xml.writeEmptyElement(name);
        } else {
            xml.writeStartElement(name);
        }
        for (Map.Entry<String, Object> attribute : attributes.entrySet()) {
            xml.writeAttribute(attribute.getKey(), legal(attribute.getValue().toString()));
        }
        for (XmlElement child : children) {
            child.write(xml, lineBreakAndIndent + "  ");
        }
        if (!empty) {
            xml.writeCharacters(text == null ? lineBreakAndIndent : legal(text));
            xml.writeEndElement();
        }
    }

    /** Replaces with {@code ?} each character that XML 1.0 forbids even if it is escaped. */
    static String legal(String content) {
        StringBuilder legal = new StringBuilder(content.length());
        content.codePoints().map(c -> isLegal(c) ? c : '?').forEach(legal::appendCodePoint);
        return legal.toString();
    }

    private static boolean isLegal(int c) {
        return c == '\t'
                || c == '\n'
                || (c >= 0x20 && c <= 0xD7FF)
                || (c >= 0xE000 && c <= 0xFFFD)
                || c >= Character.MIN_SUPPLEMENTARY_CODE_POINT;
    }
}
